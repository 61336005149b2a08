# Builds the page, visits it in a browser, and publishes it on the project's pages.
name: page

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: rustup target add wasm32-unknown-unknown
      - run: mkdir site && cargo run --locked --release -- page --out site/index.html
      - name: Visit the page
        run: |
          npm ci --prefix .ci/tools --ignore-scripts
          NODE_PATH="$PWD/.ci/tools/node_modules" node page/browser/visit.mjs site/index.html target/release/sim
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site

  publish:
    if: github.ref == 'refs/heads/main'
    needs: build
    runs-on: ubuntu-latest
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
