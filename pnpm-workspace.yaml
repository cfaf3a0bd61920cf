# The root is listed so that changesets gives it a version, which names the release.
packages: ['.', 'packages/*', 'tools/*', 'e2e', 'examples']
pmOnFail: ignore
allowBuilds: { bcrypt: false, '@parcel/watcher': false, esbuild: true, protobufjs: false, '@bufbuild/buf': false }
# The dependencies of tools/toolchain, which every member uses.
publicHoistPattern:
  - '@arethetypeswrong/core'
  - '@changesets/cli'
  - fast-check
  - knip
  - oxfmt
  - oxlint
  - oxlint-tsgolint
  - publint
  - tar
  - tsup
  - tsx
  - turbo
  - typescript
  - typescript-native
  - vitest
# A dependency of a published package has a range, so that users can take its security patches. Tools are pinned.
catalog:
  '@arethetypeswrong/core': 0.18.5
  '@bufbuild/buf': 1.75.0
  '@changesets/cli': 2.31.1
  # Patches only, because `transport` imports its undocumented logging module.
  '@grpc/grpc-js': ~1.14.7
  '@inquirer/password': ^5.2.5
  # A wide range, so that an application's own version supplies the types of `Tracer` and `Meter`.
  '@opentelemetry/api': ^1.7.0
  '@opentelemetry/context-async-hooks': 2.12.2
  '@opentelemetry/sdk-metrics': 2.12.2
  '@opentelemetry/sdk-trace-base': 2.12.2
  '@peculiar/x509': ^1.14.3
  '@stryker-mutator/api': 9.6.1
  '@stryker-mutator/instrumenter': 9.6.1
  '@types/bcrypt': 6.0.0
  '@types/node': 20.19.25
  '@types/ws': 8.18.2
  abstract-level: 3.1.1
  bcrypt: ^6.0.0
  cli-table3: ^0.6.5
  commander: ^14.0.3
  csv-parse: ^7.0.3
  esbuild: 0.27.7
  eta: ^4.6.0
  etcd3: 1.1.2
  fast-check: 4.10.2
  hdr-histogram-js: ^3.0.1
  ignore: 5.3.2
  jest: 30.5.2
  jose: ^6.2.17
  jsonc-parser: ^3.3.1
  keyv: 5.6.0
  knip: 6.44.2
  mysql2: ^3.27.0
  oxfmt: 0.78.0
  oxlint: 1.94.0
  oxlint-tsgolint: 7.0.2007
  playwright-core: 1.66.1
  pino: ^10.4.0
  prom-client: ^15.1.3
  protobufjs: ^8.8.1
  publint: 0.3.25
  pure-rand: ^8.4.2
  # Patches only, because a minor version can bring a RocksDB that writes files which older ones cannot read.
  rocksdb-native: ~3.18.1
  saxes: 6.0.0
  selfsigned: ^5.5.0
  smol-toml: ^1.9.1
  sorted-btree: ^2.1.0
  tar: 7.5.24
  ts-proto: 2.18.0
  tsup: 8.5.1
  tsx: 4.23.15
  turbo: 2.11.11
  typescript: 6.0.3
  typescript-native: npm:typescript@7.0.2
  uplot: ^1.6.32
  vitest: 4.1.12
  ws: ^8.23.4
  xmlbuilder: ^15.1.1
  yaml: ^2.9.1
  vscode-jsonrpc: ^10.0.0
  zod: ^4.6.7
  '@microsoft/api-extractor': 7.60.1
