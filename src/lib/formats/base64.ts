// Base64 for text in UTF-8. Decoding is lenient: go/goBase64.ts rejects what Go rejects.

export const encodeBase64 = (data: string | Uint8Array): string => Buffer.from(data).toString('base64');

export const decodeBase64 = (text = ''): string => Buffer.from(text, 'base64').toString();
