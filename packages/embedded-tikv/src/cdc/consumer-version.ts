/** The features that a request's `ticdc_version` enables. */
export interface ConsumerVersion {
  /** `0.0.0` if the request's text is not a semantic version. */
  readonly text: string;
  /** Resolved timestamps are sent as `ResolvedTs` messages, and not as an event for each region. */
  readonly batchesResolvedTs: boolean;
  readonly checksClusterId: boolean;
}

const semanticVersion = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(-[\w.-]+)?(?:\+[\w.-]+)?$/;

export function parseConsumerVersion(text: string): ConsumerVersion {
  const match = semanticVersion.exec(text);
  if (match === null) return { text: '0.0.0', batchesResolvedTs: false, checksClusterId: false };
  const isAtLeast = (...minimum: readonly number[]): boolean => {
    const difference = minimum.map((part, i) => Number(match[i + 1]) - part).find((one) => one !== 0);
    // A pre-release comes before its release.
    return difference === undefined ? match[4] === undefined : difference > 0;
  };
  return { text, batchesResolvedTs: isAtLeast(4, 0, 8), checksClusterId: isAtLeast(5, 3, 0) };
}
