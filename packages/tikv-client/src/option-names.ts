export const callOptionNames = ['signal', 'timeoutMs'] as const;
