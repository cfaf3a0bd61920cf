name: release
on:
  push: { branches: [main] }
  workflow_dispatch:
concurrency: release
permissions:
  contents: write
  pull-requests: write
  id-token: write
jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with: { node-version: 20 }
      - run: npm run test:all
      - run: npm run check all
      - name: publishing to a local registry
        run: node tools/install/check.mjs registry
      - name: audit of dependencies
        run: npx --yes pnpm@12.21.0 audit --prod
      # Opens the version pull request while changesets are pending. Only a run that is started by hand publishes.
      - uses: changesets/action@a45c4d594aa4e2c509dc14a9f2b3b67ba3780d0d # v1.9.0
        with:
          version: npm run release:version
          publish: ${{ github.event_name == 'workflow_dispatch' && 'bash .github/publish.sh' || '' }}
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          NPM_CONFIG_PROVENANCE: 'true'
