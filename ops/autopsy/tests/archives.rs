//! Tests that archives and texts in memory give the answers of their files.

use std::io::{Cursor, Write};

use autopsy::{Answer, History, Options};
use flate2::Compression;
use flate2::write::GzEncoder;
use tar::{EntryType, Header};

use crate::recorded::{Files, files, text, write};

fn tar(files: &Files) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = Header::new_gnu();
        header.set_size(bytes.len() as u64);
        builder.append_data(&mut header, path, &bytes[..]).unwrap();
    }
    builder.into_inner().unwrap()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn zip(files: &Files) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        writer
            .start_file(path, zip::write::SimpleFileOptions::default())
            .unwrap();
        writer.write_all(bytes).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// Returns the answer or the error for one given file, without the folder that has it.
fn answer_for(name: &str, bytes: Vec<u8>) -> String {
    let (folder, _) = write(&Files::from([(name.to_owned(), bytes)]));
    let history = History::read(&[folder.path().join(name)], &Options::default());
    let text = history.map_or_else(|why| why.to_string(), |history| Answer::of(&history).text(20));
    text.replace(
        &folder.path().to_str().unwrap().replace(std::path::MAIN_SEPARATOR, "/"),
        "",
    )
}

#[test]
fn an_archive_gives_the_answer_of_its_folder() {
    let all = files("05", &[""]);
    let expected = text(&all);
    let nested = Files::from([("inner.tgz".to_owned(), gzip(&tar(&all)))]);
    assert_eq!(text(&nested), expected, "an archive in a folder");
    for (name, bytes) in [
        ("a.tar", tar(&all)),
        ("without-ending", gzip(&tar(&all))),
        ("a.zip", zip(&all)),
        ("nested.zip", zip(&nested)),
    ] {
        assert_eq!(answer_for(name, bytes), expected, "{name}");
    }
}

#[test]
fn a_cut_archive_gives_its_readable_part_and_a_note() {
    let all = files("05", &[""]);
    let (packed, zipped) = (gzip(&tar(&all)), zip(&all));
    let answer = answer_for("a.tgz", packed[..packed.len() * 9 / 10].to_vec());
    assert!(answer.contains("/a.tgz is damaged or cut"), "{answer}");
    let refusal = answer_for("a.zip", zipped[..zipped.len() / 2].to_vec());
    assert_eq!(refusal, "cannot read /a.zip: the archive is damaged or cut");
}

#[test]
fn no_member_is_written_or_read_outside_the_temporary_folder() {
    let (outside, _) = write(&Files::new());
    let target = outside.path().to_str().unwrap();
    let mut builder = tar::Builder::new(Vec::new());
    let mut link = Header::new_gnu();
    link.set_entry_type(EntryType::Symlink);
    link.set_size(0);
    builder.append_link(&mut link, "link", target).unwrap();
    let mut bytes = builder.into_inner().unwrap();
    bytes.truncate(bytes.len() - 1024);
    let mut all = files("05", &["__cluster_metadata-0"]);
    all.insert("link/through.txt".to_owned(), b"x".to_vec());
    bytes.extend(tar(&all));
    let answer = answer_for("a.tar", bytes);
    assert!(answer.contains("/a.tar/link is a link in an archive"), "{answer}");
    all.insert(format!("{}{target}/above.txt", "../".repeat(20)), b"x".to_vec());
    all.insert(format!("{target}/absolute.txt"), b"x".to_vec());
    let answer = answer_for("a.zip", zip(&all));
    assert!(
        answer.contains("/a.zip has a file whose path leads out of it"),
        "{answer}"
    );
    assert_eq!(outside.path().read_dir().unwrap().count(), 0);
}

#[test]
fn a_text_in_memory_is_read_as_a_file_and_shown_by_its_name() {
    let table = "Topic: t\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: \n\
                 \tTopic: t\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: 2\n";
    let history = History::read_with_texts(&[], &[("topics.txt", table.to_owned())], &Options::default());
    let answer = Answer::of(&history.unwrap()).text(20);
    assert!(answer.contains(" topics.txt has rows that are missing"), "{answer}");
    assert_eq!(
        answer,
        answer_for("topics.txt", table.into()).replace("/topics.txt", "topics.txt")
    );
}
