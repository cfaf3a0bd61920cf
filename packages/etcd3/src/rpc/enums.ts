/** Builds an object like a TypeScript enum: each name maps to its index, and each index back to its name. */
export function numericEnum<Names extends string[]>(...names: Names): NumericEnum<Names> {
  const entries = names.flatMap((name, index) => [[name, index] as const, [index, name] as const]);
  return Object.fromEntries(entries) as NumericEnum<Names>;
}

type NumericEnum<Names extends readonly string[]> = {
  readonly [Index in keyof Names & `${number}` as Names[Index]]: Index extends `${infer N extends number}` ? N : never;
};

/** The order of a range's keys. */
export const SortOrder = numericEnum('None', 'Ascend', 'Descend');
/** A value of `SortOrder`. */
export type SortOrder = (typeof SortOrder)[keyof typeof SortOrder];

/** The field by which a range is sorted. */
export const SortTarget = numericEnum('Key', 'Version', 'Create', 'Mod', 'Value');
/** A value of `SortTarget`. */
export type SortTarget = (typeof SortTarget)[keyof typeof SortTarget];

/** The operator of a transaction's condition. */
export const CompareResult = numericEnum('Equal', 'Greater', 'Less', 'NotEqual');
/** A value of `CompareResult`. */
export type CompareResult = (typeof CompareResult)[keyof typeof CompareResult];

/** The field that a transaction's condition tests. */
export const CompareTarget = numericEnum('Version', 'Create', 'Mod', 'Value', 'Lease');
/** A value of `CompareTarget`. */
export type CompareTarget = (typeof CompareTarget)[keyof typeof CompareTarget];

/** The type of event that a watch leaves out. */
export const FilterType = numericEnum('Noput', 'Nodelete');
/** A value of `FilterType`. */
export type FilterType = (typeof FilterType)[keyof typeof FilterType];

/** The type of a watch event. */
export const EventType = numericEnum('Put', 'Delete');
/** A value of `EventType`. */
export type EventType = (typeof EventType)[keyof typeof EventType];

/** The cause of an alarm. */
export const AlarmType = numericEnum('None', 'Nospace', 'Corrupt');
/** A value of `AlarmType`. */
export type AlarmType = (typeof AlarmType)[keyof typeof AlarmType];

/** The action of an alarm request. */
export const AlarmAction = numericEnum('Get', 'Activate', 'Deactivate');
/** A value of `AlarmAction`. */
export type AlarmAction = (typeof AlarmAction)[keyof typeof AlarmAction];

/** The action of a downgrade request. */
export const DowngradeAction = numericEnum('Validate', 'Enable', 'Cancel');
/** A value of `DowngradeAction`. */
export type DowngradeAction = (typeof DowngradeAction)[keyof typeof DowngradeAction];

/** The access that a role has to keys. */
export const Permission = numericEnum('Read', 'Write', 'Readwrite');
/** A value of `Permission`. */
export type Permission = (typeof Permission)[keyof typeof Permission];
