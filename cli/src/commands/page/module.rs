//! Finds the simulator as WebAssembly: in a file, in this program, or by compiling the sources of this program.

use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use sim_text::input::diagnostic::{Kind, reason};

use crate::exit::CallError;
use crate::input;
use crate::process::output::Output;

const TARGET: &str = "wasm32-unknown-unknown";
/// The arguments of `cargo`.
const BUILD: &str = "rustc --locked --package page --lib --crate-type cdylib --profile page";
/// The stack of a native thread in place of 1 MiB. Names of functions and padded addresses would only make the page larger.
const LINK: &str = "-Clink-args=-zstack-size=8388608 --strip-all --compress-relocations";
/// Maximum size of a module in bytes.
const BYTES_MAX: u64 = 64 << 20;

#[cfg(feature = "embedded-page")]
const EMBEDDED: Option<&[u8]> = Some(include_bytes!(env!("PAGE_WASM")));
#[cfg(not(feature = "embedded-page"))]
const EMBEDDED: Option<&[u8]> = None;

/// Returns the bytes of the module.
pub fn find(out: &mut Output, given: Option<&str>) -> Result<Vec<u8>, CallError> {
    match (given, EMBEDDED) {
        (Some(file), _) => read(file),
        (None, Some(bytes)) => Ok(bytes.to_vec()),
        (None, None) => read(&compile(out)?.to_string_lossy()),
    }
}

/// Returns a module without its custom sections. A dependency leaves 200 kB there for `wasm-bindgen`, which the page does not use.
pub fn without_custom_sections(module: &[u8]) -> Vec<u8> {
    const HEADER_BYTES: usize = 8;
    let (header, mut rest) = module.split_at(HEADER_BYTES.min(module.len()));
    let mut kept = header.to_vec();
    while let Some((section, after)) = section_length(rest).and_then(|length| rest.split_at_checked(length)) {
        if section[0] != 0 {
            kept.extend(section);
        }
        rest = after;
    }
    // The browser reports what is no section.
    kept.extend(rest);
    kept
}

/// Returns the length of the first section, which has its id, its size in LEB128, and its content.
fn section_length(bytes: &[u8]) -> Option<usize> {
    let digits = bytes.iter().skip(1).take(4).position(|byte| *byte < 0x80)? + 1;
    let size = bytes[1..=digits]
        .iter()
        .rfold(0, |size, byte| size << 7 | usize::from(byte & 0x7f));
    Some(1 + digits + size)
}

fn read(file: &str) -> Result<Vec<u8>, CallError> {
    let bytes = input::bytes(file, Kind::Io, BYTES_MAX)?;
    let has = |name: &[u8]| bytes.windows(name.len()).any(|window| window == name);
    // The name of an export stands behind its length.
    if bytes.starts_with(b"\0asm") && has(b"\x06answer") && has(b"\x07reserve") {
        Ok(bytes)
    } else {
        Err(CallError::io(format!("{file} is not the simulator as WebAssembly"))
            .help("without --wasm, `sim page` compiles it"))
    }
}

/// Runs `cargo`, which shows its progress. Returns the path of the module.
fn compile(out: &mut Output) -> Result<PathBuf, CallError> {
    let other_ways = "pass the module with --wasm, or open the same page with `sim serve`";
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent();
    let Some(root) = root.filter(|root| root.join("page/Cargo.toml").is_file()) else {
        return Err(CallError::io("the sources that `sim` was built from are gone").help(other_ways));
    };
    if lacks_target(root) {
        let refusal = CallError::io("this Rust toolchain cannot compile to WebAssembly yet");
        return Err(refusal.help(format!("run `rustup target add {TARGET}`, then this command again")));
    }
    let folder = env::var_os("CARGO_TARGET_DIR").and_then(|folder| std::path::absolute(folder).ok());
    let folder = folder.unwrap_or_else(|| root.join("target"));
    let module = folder.join(TARGET).join("page/page.wasm");
    if !module.exists() {
        out.hint("compiling the simulator to WebAssembly, once: this takes several minutes");
    }
    out.flush();
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(BUILD.split(' ')).args(["--target", TARGET, "--target-dir"]);
    cargo.arg(&folder).args(["--", LINK]).current_dir(root);
    match cargo.stdin(Stdio::null()).stdout(Stdio::null()).status() {
        Ok(status) if status.success() => Ok(module),
        Ok(_) => Err(CallError::io("cargo has not compiled the simulator to WebAssembly").help(other_ways)),
        Err(why) => Err(CallError::io(format!("cannot run cargo: {}", reason(&why))).help(other_ways)),
    }
}

/// Returns true if the compiler of these sources has no standard library for WebAssembly.
fn lacks_target(root: &Path) -> bool {
    let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    let printed = rustc
        .args(["--print", "target-libdir", "--target", TARGET])
        .current_dir(root)
        .output();
    printed.is_ok_and(|printed| !Path::new(String::from_utf8_lossy(&printed.stdout).trim()).is_dir())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_custom_sections_are_removed() {
        let (header, types, cut) = (&b"\0asm\x01\0\0\0"[..], &[1, 2, 0, 0][..], &[0, 9, 1][..]);
        let custom = [&[0, 0x81, 1][..], &[7; 129]].concat();
        let module = [header, &custom, types, &custom, cut].concat();
        assert_eq!(without_custom_sections(&module), [header, types, cut].concat());
        assert_eq!(without_custom_sections(b"\0asm"), b"\0asm");
    }
}
