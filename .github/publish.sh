#!/usr/bin/env bash
# Publishes the changed packages, with the links in their READMEs pointing to this commit.
set -euo pipefail
node --import tsx tools/pack-manual.ts --base-url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
npx --yes pnpm@12.21.0 exec changeset publish
