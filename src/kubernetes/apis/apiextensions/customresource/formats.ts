// The string formats that the API server validates (kube-openapi's strfmt). Unknown formats accept any value.

import { parseIpAddress, parseIpPrefix } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import { isDNS1123Label, isDNS1123Subdomain } from '../../../apimachinery/names.ts';

const isDate = (text: string): boolean =>
  /^\d{4}-\d{2}-\d{2}$/.test(text) && new Date(`${text}T00:00:00Z`).toJSON()?.startsWith(text) === true;

function isDateTime(text: string): boolean {
  const [date = '', time = ''] = text.toLowerCase().split('t');
  const [, hours = '', minutes = '', seconds = ''] =
    /^(\d{2}):(\d{2}):(\d{2})(?:.\d+)?(?:z|[+-]\d{2}:\d{2})$/.exec(time) ?? [];
  return isDate(date) && hours !== '' && hours <= '23' && minutes <= '59' && seconds <= '59';
}

// Regular expressions are created inside functions because V8 takes a millisecond to parse Unicode letter classes, a
// cost that only callers should pay.
const isGoDuration = (text: string): boolean =>
  /^[-+]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h))+)$/.test(text);
const isWordDuration = (text: string): boolean =>
  /^(\d+\s*(nanoseconds?|nanos?|ns|microseconds?|micros?|us|\u00b5s|milliseconds?|millis?|ms|seconds?|secs?|s|minutes?|mins?|m|hours?|hrs?|h|days?|d|weeks?|w)\s*)+$/i.test(
    text,
  );

const isHostname = (text: string): boolean =>
  /^([a-zA-Z0-9\p{S}\p{L}]((-?[a-zA-Z0-9\p{S}\p{L}]{0,62})?)|([a-zA-Z0-9\p{S}\p{L}](([a-zA-Z0-9\-\p{S}\p{L}]{0,61}[a-zA-Z0-9\p{S}\p{L}])?)(\.)){1,}([a-zA-Z\p{L}]){2,63})$/u.test(
    text,
  );
const isUuid = (text: string, version = '[0-9a-f]'): boolean =>
  new RegExp(`^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$`, 'i').test(text);

/** Accepts an absolute URI or a path, like net/url.ParseRequestURI. */
const isUri = (text: string): boolean =>
  /^(\/|[a-zA-Z][a-zA-Z0-9+.-]*:)\S*$/.test(text) && !/%(?![0-9a-fA-F]{2})/.test(text);

const formatValidators: Readonly<Record<string, (text: string) => boolean>> = {
  bsonobjectid: (text) => /^[0-9a-f]{24}$/i.test(text),
  byte: (text) => /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/.test(text),
  cidr: (text) => parseIpPrefix(text) !== undefined,
  date: isDate,
  datetime: isDateTime,
  duration: (text) => isGoDuration(text) || isWordDuration(text),
  email: (text) => /^(?:[^<>]*<)?[^@\s<>]+@[^@\s<>]+>?$/.test(text),
  hexcolor: (text) => /^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/.test(text),
  hostname: (text) => isHostname(text) && text.length <= 255 && text.split('.').every((part) => part.length <= 63),
  ipv4: (text) => parseIpAddress(text)?.family === 4 && !text.includes(':'),
  ipv6: (text) => parseIpAddress(text) !== undefined && text.includes(':'),
  k8slongname: (text) => isDNS1123Subdomain(text).length === 0,
  k8sshortname: (text) => isDNS1123Label(text).length === 0,
  mac: (text) => /^([0-9a-fA-F]{2}([:-]))([0-9a-fA-F]{2}\2){4}([0-9a-fA-F]{2}\2){0,2}[0-9a-fA-F]{2}$/.test(text),
  ssn: (text) => /^\d{3}[- ]?\d{2}[- ]?\d{4}$/.test(text),
  uri: isUri,
  uuid: (text) => isUuid(text),
  uuid3: (text) => isUuid(text, '3'),
  uuid4: (text) => isUuid(text, '4'),
  uuid5: (text) => isUuid(text, '5'),
};

export const hasFormat = (text: string, format: string): boolean =>
  getOwn(formatValidators, format.replaceAll('-', ''))?.(text) ?? true;

const ranges: Readonly<Record<string, readonly [number, number]>> = {
  int32: [-(2 ** 31), 2 ** 31 - 1],
  float: [-3.4028234663852886e38, 3.4028234663852886e38],
};

/** Whether a number is within the range of its format. */
export function inRange(value: number | bigint, format: string): boolean {
  const [least, most] = getOwn(ranges, format) ?? [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY];
  return value >= least && value <= most;
}
