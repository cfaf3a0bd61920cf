import { fuzzFeatures } from '@tikv-client/sql-test/internal';
import { duration, inGroup, integer, nameList, text } from './setting.js';

/** The settings that only `fuzz` has. */
export const fuzzSettings = inGroup('Generated schedules', {
  'fuzz.duration': {
    flag: '--duration <time>',
    about:
      'How long to start new schedules. On one server, shrinking stops 20 s later. With --against, it has no limit',
    defaultText: '1m, or no limit with --schedules',
    schema: duration(100, 86_400_000),
  },
  'fuzz.schedules': { flag: '--schedules <n>', about: 'Stop after n schedules', schema: integer(1, 1_000_000_000) },
  'fuzz.workers': {
    flag: '--workers <n>',
    about: 'Schedules to run concurrently, each with up to nine connections on each side',
    schema: integer(1, 256),
    fallback: 8,
  },
  'fuzz.exclude': {
    flag: '--exclude <features>',
    about: `Features to leave out when checking one server: ${fuzzFeatures.join(', ')}`,
    schema: nameList,
  },
  'fuzz.accepted': {
    flag: '--accepted <file>',
    about: 'A TOML or JSON file of known findings, which do not fail the run',
    schema: text,
  },
  'fuzz.saveTo': {
    flag: '--save-to <dir>',
    about:
      'The directory in which each finding is saved as fuzz.finding-N.txt, or with --against as fuzz.difference-N.txt',
    schema: text,
    fallback: 'differences',
  },
});
