const block = /^(<!-- generated: (.+?) -->\n)[^]*?^(<!-- end generated -->)$/gm;

/**
 * Regenerates each block of a page that lies between `<!-- generated: WORDS -->` and `<!-- end generated -->`.
 *
 * @throws Error if the markers do not come in pairs.
 */
export function regenerate(page: string, generate: (words: readonly string[]) => string): string {
  const markers = page.match(/^<!-- (generated: |end generated)/gm) ?? [];
  if (markers.length % 2 !== 0 || markers.some((marker, i) => marker.includes('end') !== (i % 2 === 1))) {
    throw new Error('each "generated" marker needs one "end generated" marker');
  }
  return page.replaceAll(block, (_, begin: string, words: string, end: string) => {
    return `${begin}\n${generate(words.split(' '))}\n\n${end}`;
  });
}
