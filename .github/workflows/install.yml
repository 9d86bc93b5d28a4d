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
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: npm run build
      - run: npm pack ./dist
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: dikast-*.tgz
          if-no-files-found: error

  demo:
    needs: package
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/download-artifact@v8
        with:
          name: package
      # Bash expands the file name on Windows too. The later steps use each system's own shell.
      - run: npm install --global ./dikast-*.tgz
        shell: bash
      - run: dikast doctor
      - run: dikast demo --once --all
