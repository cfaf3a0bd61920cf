version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    groups: { actions: { patterns: ['*'] } }
  # The programs under tools/peers and tools/bench pin the versions that the manual names, so they are left out.
  - package-ecosystem: npm
    directories: [/, /docs]
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    # A published package keeps its ranges while they allow the new version.
    versioning-strategy: increase-if-necessary
    groups: { minor-and-patch: { update-types: [minor, patch] } }
    ignore:
      # These types must stay those of the oldest supported Node.
      - { dependency-name: '@types/node', update-types: ['version-update:semver-major'] }
      # A minor version can write files that older ones cannot read.
      - dependency-name: rocksdb-native
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
