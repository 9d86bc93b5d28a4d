# Installs the package as a contestant would, and runs a whole contest with it, on each supported system.
name: Install and demo

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm run build
      - run: npm pack ./dist
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: dikast-*.tgz
          if-no-files-found: error

  demo:
    needs: package
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - uses: actions/download-artifact@v4
        with:
          name: package
      # Bash expands the file name on Windows too. The later steps use each system's own shell.
      - run: npm install --global ./dikast-*.tgz
        shell: bash
      - run: dikast doctor
      - run: dikast demo --once
