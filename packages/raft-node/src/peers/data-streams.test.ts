import { expect, test } from 'vitest';
import { DataStreams } from './data-streams.js';

test("a peer's new data stream ends its old one, and gets a keepalive every second", () => {
  const events: string[] = [];
  const stream = (name: string) => ({
    send: () => events.push(`${name} keepalive`) > 0,
    end: () => void events.push(`${name} ended`),
  });
  const streams = new DataStreams();
  const closeOld = streams.add(2n, stream('old'));
  const closeNew = streams.add(2n, stream('new'));
  closeOld();
  for (const now of [0, 500, 1_000]) streams.tick(now);
  closeNew();
  streams.tick(2_000);
  expect(events).toEqual(['old ended', 'new keepalive', 'new keepalive']);
});
