// Tests which texts count as a loopback address.
import { expect, it } from 'vitest';
import { isLoopbackAddress } from '#lib/formats/ip.ts';

it('accepts both families, with an interface or in brackets, and no name', () => {
  const loopbacks = ['127.0.0.1', '127.0.0.53%lo', '::1', '::1%lo', '[::1]', '[::1]%lo'];
  const others = ['localhost', '127.0.0.256', '127.example.com', '::10', '[::1', '10.0.0.1'];
  expect([...loopbacks, ...others].filter(isLoopbackAddress)).toEqual(loopbacks);
});
