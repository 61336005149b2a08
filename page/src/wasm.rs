//! The exports of the WebAssembly module. A request and its response pass through one buffer.

// `no_mangle` counts as unsafe. No function here has an unsafe block.
#![allow(unsafe_code)]

use std::cell::RefCell;

use crate::Simulator;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static SIMULATOR: RefCell<Simulator> = RefCell::default();
}

/// Resizes the buffer for the next request.
#[unsafe(no_mangle)]
pub extern "C" fn reserve(length: usize) {
    BUFFER.set(vec![0; length]);
}

/// Returns the address of the buffer.
#[unsafe(no_mangle)]
pub extern "C" fn address() -> *mut u8 {
    BUFFER.with_borrow_mut(Vec::as_mut_ptr)
}

/// Returns the length of the buffer.
#[unsafe(no_mangle)]
pub extern "C" fn length() -> usize {
    BUFFER.with_borrow(Vec::len)
}

/// Replaces the request in the buffer by its response. After a panic, the buffer has the message.
#[unsafe(no_mangle)]
pub extern "C" fn answer() {
    std::panic::set_hook(Box::new(|info| BUFFER.set(info.to_string().into_bytes())));
    let request = BUFFER.take();
    let response = SIMULATOR.with_borrow_mut(|simulator| simulator.answer(&String::from_utf8_lossy(&request)));
    BUFFER.set(response.into_bytes());
}
