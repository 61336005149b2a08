# Runs the two commands of the README on Linux, macOS and Windows, without installing anything.
# A test that lacks a tool prints a line that starts with `skipped:`.
name: systems

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - run: cargo run --release -- explore --seed 7
      - run: cargo test --release --workspace
