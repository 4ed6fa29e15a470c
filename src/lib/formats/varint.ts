// The variable-length integers of protobuf.

/** Returns one character per byte. */
export function encodeVarint(value: number): string {
  if (value === (value & 127)) return String.fromCharCode(value);
  let rest = value < 0 ? BigInt.asUintN(64, BigInt(value)) : BigInt(value);
  let text = '';
  for (; rest > 127n; rest >>= 7n) text += String.fromCharCode(Number(rest & 127n) | 128);
  return text + String.fromCharCode(Number(rest));
}
