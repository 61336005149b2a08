//! The memory of a hash table. A large table asks for huge pages, because nearly each look-up would otherwise miss the page tables' cache.

use std::ops::{Deref, DerefMut};

use memmap2::MmapMut;

/// The size of a huge page on most systems.
const HUGE_PAGE_BYTES: usize = 2 << 20;

/// A fixed number of cells of `N` numbers.
pub(super) enum Cells<const N: usize> {
    Small(Vec<[u32; N]>),
    Mapped(MmapMut),
}

impl<const N: usize> Cells<N> {
    pub(super) fn zeroed(count: usize) -> Self {
        let bytes = count * size_of::<[u32; N]>();
        // WebAssembly cannot map memory.
        let Some(Ok(mapped)) = (bytes >= HUGE_PAGE_BYTES).then(|| MmapMut::map_anon(bytes)) else {
            return Cells::Small(vec![[0; N]; count]);
        };
        // A system without huge pages refuses, and the table works with small ones.
        #[cfg(target_os = "linux")]
        drop(mapped.advise(memmap2::Advice::HugePage));
        Cells::Mapped(mapped)
    }
}

impl<const N: usize> Deref for Cells<N> {
    type Target = [[u32; N]];

    #[inline]
    fn deref(&self) -> &Self::Target {
        match self {
            Cells::Small(cells) => cells,
            Cells::Mapped(bytes) => bytemuck::cast_slice::<u8, u32>(bytes).as_chunks().0,
        }
    }
}

impl<const N: usize> DerefMut for Cells<N> {
    #[inline]
    fn deref_mut(&mut self) -> &mut Self::Target {
        match self {
            Cells::Small(cells) => cells,
            Cells::Mapped(bytes) => bytemuck::cast_slice_mut::<u8, u32>(bytes).as_chunks_mut().0,
        }
    }
}
