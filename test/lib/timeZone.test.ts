// Tests the names of time zones. The verdicts are those of kube-apiserver v1.34 for a CronJob's timeZone.
import { expect, it } from 'vitest';
import { formatRfc3339InZone } from '#lib/go/timeZone.ts';
import { isTimeZone } from '#lib/go/timeZoneNames.ts';

it('accepts the zones and the old aliases of the zone database', () => {
  const names = 'EST MST CET EST5EDT GMT+0 UTC Zulu Factory Asia/Calcutta Europe/Kyiv US/Pacific Etc/GMT+5 ROK'.split(
    ' ',
  );
  expect(names.filter(isTimeZone)).toEqual(names);
});

it('rejects abbreviations, offsets and names in another case', () => {
  const names = 'PST IST JST Asia/KOLKATA Us/Pacific utc +01:00 Etc/Unknown SystemV/EST5 US/Pacific-New'.split(' ');
  expect(names.filter(isTimeZone)).toEqual([]);
});

it.each([
  ['Asia/Seoul', '2027-07-01T09:00:00+09:00'],
  ['America/St_Johns', '2027-06-30T21:30:00-02:30'],
  ['Etc/UTC', '2027-07-01T00:00:00Z'],
  ['Factory', '2027-07-01T00:00:00Z'],
])('formats a time in %s', (zone, text) => expect(formatRfc3339InZone(Date.UTC(2027, 6), zone)).toBe(text));
