#!/usr/bin/env bash
# Publishes the changed packages, with their manifests and the links in their READMEs pointing to this repository.
set -euo pipefail
repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
node --import tsx tools/finish-tarballs.ts --base-url "$repository/blob/$GITHUB_SHA"
# npm accepts provenance only if the manifest names the repository that built the package.
for folder in packages/*; do
  (cd "$folder" && npm pkg set repository.type=git "repository.url=git+$repository.git" "repository.directory=$folder")
done
npx --yes pnpm@12.21.0 exec changeset publish
