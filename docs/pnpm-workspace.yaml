# Separates the site from the workspace above it.
packages: []
pmOnFail: ignore
allowBuilds: { esbuild: true }
