#!/usr/bin/env bash
# Publishes the new versions to npm's configured registry, and tags them. The release workflow pushes the tags.
set -euo pipefail
npm run release:publish -- --registry "$(npm config get registry)" --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
npx --no-install changeset tag
