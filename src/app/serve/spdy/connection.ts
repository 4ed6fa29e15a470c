// The subset of SPDY/3.1 that Kubernetes clients use: client-opened streams with headers, and data in both directions.
// Other frames, such as settings and window updates, are ignored.
import { createInflate } from 'node:zlib';
import dictionary from './dictionary.json' with { type: 'json' };

/** zlib's Z_SYNC_FLUSH: emit output as soon as input arrives. */
const syncFlush = 2;

const frameTypes = { open: 1, reply: 2, reset: 3, ping: 6, goAway: 7 } as const;
const finFlag = 1;
/** The maximum size of a client frame, in bytes. */
const maxFrameBytes = 4 * 1024 * 1024;

/** Builds the header compression dictionary: length-prefixed words followed by raw text. */
const buildDictionary = (): Buffer =>
  Buffer.concat([
    ...dictionary.words.flatMap((word) => [uint32(word.length), Buffer.from(word, 'latin1')]),
    Buffer.from(dictionary.rest, 'latin1'),
  ]);

function uint32(...values: number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, i) => void bytes.writeUInt32BE(value, 4 * i));
  return bytes;
}

/** An empty header list as an uncompressed deflate block, followed by an empty block that makes Go's reader flush. */
const noHeaders = Buffer.from([0, 4, 0, 0xfb, 0xff, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff]);
const zlibHeader = Buffer.from([0x78, 0x01]);

type StreamHeaders = Readonly<Record<string, string>>;

export interface SpdyEvents {
  opened(stream: number, headers: StreamHeaders): void;
  data(stream: number, bytes: Buffer): void;
  /** The client has closed its side of the stream. */
  ended(stream: number): void;
}

function parseHeaders(block: Buffer): StreamHeaders {
  const headers: Record<string, string> = Object.create(null);
  let at = 4;
  const text = (): string => {
    const length = block.readUInt32BE(at);
    at += 4 + length;
    return block.toString('latin1', at - length, at);
  };
  for (let left = block.readUInt32BE(0); left > 0; left -= 1) {
    const name = text().toLowerCase();
    headers[name] = text();
  }
  return headers;
}

export class SpdyConnection {
  private bytes: Buffer = Buffer.alloc(0);
  private readonly inflate = createInflate({ dictionary: buildDictionary(), flush: syncFlush });
  /** Serializes frame processing, because header decompression is asynchronous. */
  private reading: Promise<void> = Promise.resolve();
  private hasReplied = false;
  private isClosed = false;

  constructor(
    private readonly write: (bytes: Buffer) => void,
    /** Called when the client violates the protocol. */
    private readonly fail: () => void,
    private readonly events: SpdyEvents,
  ) {
    this.inflate.on('error', () => this.broken());
  }

  receive(data: Buffer): void {
    this.reading = this.reading.then(() => this.read(data)).catch(() => this.broken());
  }

  send(stream: number, bytes: Buffer): void {
    this.frame(uint32(stream), 0, bytes);
  }

  /** Closes the server's side of the stream. */
  end(stream: number): void {
    this.frame(uint32(stream), finFlag, Buffer.alloc(0));
  }

  close(): void {
    this.isClosed = true;
    this.inflate.close();
  }

  private broken(): void {
    if (!this.isClosed) this.fail();
    this.close();
  }

  private frame(head: Buffer, flags: number, body: Buffer): void {
    const size = uint32(body.length);
    size[0] = flags;
    if (!this.isClosed) this.write(Buffer.concat([head, size, body]));
  }

  private control(type: number, body: Buffer): void {
    this.frame(Buffer.from([0x80, 3, 0, type]), 0, body);
  }

  private async read(data: Buffer): Promise<void> {
    this.bytes = Buffer.concat([this.bytes, data]);
    while (this.bytes.length >= 8 && !this.isClosed) {
      const length = this.bytes.readUIntBE(5, 3);
      if (length > maxFrameBytes) throw new Error('too long');
      if (this.bytes.length < 8 + length) return;
      const head = this.bytes.subarray(0, 8);
      const body = this.bytes.subarray(8, 8 + length);
      this.bytes = this.bytes.subarray(8 + length);
      if (head.readUInt8(0) & 0x80) await this.controlled(head.readUInt8(3), body, (head.readUInt8(4) & finFlag) !== 0);
      else this.received(head.readUInt32BE(0), body, (head.readUInt8(4) & finFlag) !== 0);
    }
  }

  private received(stream: number, bytes: Buffer, isLast: boolean): void {
    if (bytes.length > 0) this.events.data(stream, bytes);
    if (isLast) this.events.ended(stream);
  }

  private async controlled(type: number, body: Buffer, isLast: boolean): Promise<void> {
    if (type === frameTypes.ping) this.control(frameTypes.ping, body);
    else if (type === frameTypes.reset) this.events.ended(body.readUInt32BE(0));
    else if (type === frameTypes.open) {
      const stream = body.readUInt32BE(0);
      const headers = parseHeaders(await this.unpack(body.subarray(10)));
      this.control(
        frameTypes.reply,
        Buffer.concat([uint32(stream), ...(this.hasReplied ? [] : [zlibHeader]), noHeaders]),
      );
      this.hasReplied = true;
      this.events.opened(stream, headers);
      if (isLast) this.events.ended(stream);
    }
  }

  private async unpack(block: Buffer): Promise<Buffer> {
    await new Promise<void>((resolve) => this.inflate.write(block, () => resolve()));
    return this.inflate.read() ?? Buffer.alloc(4);
  }
}
