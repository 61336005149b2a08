//! Writes files that are always complete: a full disk leaves the previous file as it was.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Writes a temporary file beside the target and renames it. Keeps the permissions of the target. Writes to a device or a pipe
/// directly.
///
/// # Errors
/// Returns the error if the file cannot be written. A previous file is then unchanged.
pub fn write(path: &Path, text: impl AsRef<[u8]>) -> io::Result<()> {
    let there = fs::metadata(path).ok();
    if there.as_ref().is_some_and(|there| !there.is_file()) {
        return fs::write(path, text);
    }
    // The target of a link changes, and not the link.
    let path = match there {
        Some(_) => fs::canonicalize(path)?,
        None => path.to_owned(),
    };
    let beside = beside(&path);
    let written = File::create(&beside).and_then(|mut file| {
        file.write_all(text.as_ref())?;
        if let Some(there) = there {
            file.set_permissions(there.permissions())?;
        }
        fs::rename(&beside, &path)
    });
    if written.is_err() {
        // An incomplete file takes space on a disk that may be full.
        let _ = fs::remove_file(&beside);
    }
    written
}

/// Returns the path of the temporary file. Two processes that write the same file have one each.
fn beside(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(format!(".{}.part", std::process::id()));
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_replaced_as_a_whole_and_nothing_else_remains() {
        let folder = tempfile::tempdir().expect("the system has a folder for temporary files");
        let path = folder.path().join("a.txt");
        for text in ["first", "second, longer", ""] {
            write(&path, text).expect("the folder can be written");
            assert_eq!(fs::read_to_string(&path).ok().as_deref(), Some(text));
        }
        assert_eq!(fs::read_dir(folder.path()).map(Iterator::count).ok(), Some(1));
        assert!(write(&folder.path().join("no/a.txt"), "").is_err());
        assert!(write(folder.path(), "").is_err());
    }

    #[cfg(not(unix))]
    #[test]
    fn links_devices_and_permissions_stay() {
        let _ = crate::needs::has("the links and devices of Unix", false);
    }

    #[cfg(unix)]
    #[test]
    fn links_devices_and_permissions_stay() {
        use std::os::unix::fs::{PermissionsExt, symlink};
        let folder = tempfile::tempdir().expect("the system has a folder for temporary files");
        let (path, link) = (folder.path().join("a.txt"), folder.path().join("link"));
        write(&path, "a").expect("the folder can be written");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).expect("it is our file");
        symlink("a.txt", &link).expect("the folder can be written");
        write(&link, "b").expect("the folder can be written");
        assert!(link.is_symlink());
        assert_eq!(fs::read_to_string(&path).ok().as_deref(), Some("b"));
        assert_eq!(
            fs::metadata(&path).map(|there| there.permissions().mode() & 0o777).ok(),
            Some(0o640)
        );
        write(Path::new("/dev/null"), "c").expect("a device takes everything");
        assert!(fs::metadata("/dev/null").is_ok_and(|there| !there.is_file()));
    }
}
