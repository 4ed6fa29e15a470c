// Tests the errors for the responses that a proxy in front of a real API server sends as plain text.
import { expect, it } from 'vitest';
import { toApiError } from '#kubernetes/client/index.ts';

it.each([
  [502, 'Bad Gateway\n<html>', 'Bad Gateway'],
  [503, '', 'the server answered with status 503'],
  [404, '404 page not found', 'the server could not find the requested resource'],
])('reports the status %d with the body %j', (code, body, message) => {
  expect(toApiError({ code, body }).message).toBe(message);
});
