name: ci
on:
  push: { branches: [main] }
  pull_request:
jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      matrix: { node: [20, 22, 24, 26] }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: '${{ matrix.node }}' }
      - run: npm test
  # The other tests assume Linux: its signals, /proc, symbolic links and a POSIX shell.
  platform:
    runs-on: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix: { os: [windows-latest, macos-latest], node: [22, 24] }
    timeout-minutes: 30
    defaults: { run: { shell: bash } }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: '${{ matrix.node }}' }
      # A data directory's lock is a socket, whose path macOS limits to about 100 bytes.
      - if: runner.os == 'macOS'
        run: echo TMPDIR=/private/tmp >> "$GITHUB_ENV"
      - run: npm test -- --config e2e/platform/vitest.config.ts
        env: { ROCKSDB_REQUIRED: '1' }
      - run: node e2e/install/use-everything.ts
  yarn:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - run: npm run build
      - run: node tools/install/check.mjs yarn-1 yarn-4
  source-archive:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - uses: mamba-org/setup-micromamba@v2
      - run: npm install
      - run: node tools/install/check.mjs source-archive
  site:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - run: npm run docs
  all:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - uses: actions/setup-go@v5
        with: { go-version: stable }
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 17 }
      - uses: actions/setup-python@v5
        with: { python-version: '3.11' }
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/prerequisites
      # Some peers create namespaces, which Ubuntu otherwise allows only for root.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash .ci/run
