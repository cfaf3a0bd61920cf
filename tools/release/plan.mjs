// Decides which packages a release changes, beyond those that the changesets name.

/** The kinds of version change, in ascending order. */
const bumps = ['none', 'patch', 'minor', 'major'];

export function highestBump(...candidates) {
  return bumps[Math.max(0, ...candidates.map((bump) => bumps.indexOf(bump)))];
}

/**
 * Returns the additional version changes as `{ name, bump, summary }`, where `summary` is for the changelog.
 *
 * @param manifests the manifests of the published packages
 * @param requested the bumps of the changesets, by package name
 * @param edited the names of the packages whose published files differ from the previous release
 */
export function impliedBumps(manifests, requested, edited) {
  const planned = new Map(requested);
  const implied = [];
  // The direct and indirect dependencies of each package.
  const reachable = new Map();
  for (const manifest of inDependencyOrder(manifests)) {
    const { name, selfContained } = manifest;
    const dependencies = ownDependencies(manifest, manifests);
    reachable.set(name, dependencies.flatMap((one) => [one.name, ...reachable.get(one.name)]).filter(isFirst));
    const raiseTo = (bump, summary) => {
      const current = planned.get(name) ?? 'none';
      if (highestBump(current, bump) === current) return;
      planned.set(name, bump);
      implied.push({ name, bump, summary });
    };
    // Changesets would make this a patch. Older dependents accept a patch, and would then install both the old and the
    // new version of the dependency, each with its own classes.
    if (dependencies.some((one) => leavesRange(one, planned.get(one.name))))
      raiseTo(breakingBump(manifest), 'Requires newer versions of its dependencies.');
    if (edited.has(name)) raiseTo('patch', 'Internal changes.');
    if (selfContained && reachable.get(name).some((one) => highestBump(planned.get(one)) !== 'none'))
      raiseTo('patch', 'Bundles newer versions of its dependencies.');
  }
  return implied;
}

/** Sorts manifests so that each follows those of its dependencies. */
export function inDependencyOrder(manifests) {
  const sorted = new Set();
  const visit = (manifest) => {
    if (sorted.has(manifest)) return;
    ownDependencies(manifest, manifests).forEach(visit);
    sorted.add(manifest);
  };
  manifests.forEach(visit);
  return [...sorted];
}

function ownDependencies({ dependencies = {} }, manifests) {
  return manifests.filter(({ name }) => Object.hasOwn(dependencies, name));
}

/** The smallest bump that a `^` range excludes. */
function breakingBump({ version }) {
  return version.startsWith('0.') ? 'minor' : 'major';
}

function leavesRange(manifest, bump) {
  return bump === 'major' || bump === breakingBump(manifest);
}

function isFirst(value, index, all) {
  return all.indexOf(value) === index;
}
