import { FRAME } from './frame';
import type { OutgoingFrame } from './outgoing-frame';
import { MAX_VARINT_BYTES, maxTextBytes, WireReader, writeVarint, writeText } from './wire-bytes';

/** A request consists of its ID, the method and the body. The sender numbers requests from 1 on each connection. */
export function requestFrame(id: number, method: string, body: Uint8Array): OutgoingFrame {
  return {
    type: FRAME.request,
    maxBytes: MAX_VARINT_BYTES + maxTextBytes(method) + body.byteLength,
    write: (out, offset) => writeBytes(out, writeText(out, writeVarint(out, offset, id), method), body),
  };
}

export function responseFrame(id: number, body: Uint8Array): OutgoingFrame {
  return {
    type: FRAME.answer,
    maxBytes: MAX_VARINT_BYTES + body.byteLength,
    write: (out, offset) => writeBytes(out, writeVarint(out, offset, id), body),
  };
}

export function failureFrame(id: number, code: string, message: string): OutgoingFrame {
  return {
    type: FRAME.failure,
    maxBytes: MAX_VARINT_BYTES + maxTextBytes(code) + maxTextBytes(message),
    write: (out, offset) => writeText(out, writeText(out, writeVarint(out, offset, id), code), message),
  };
}

export function controlFrame(type: typeof FRAME.ping | typeof FRAME.pong): OutgoingFrame {
  return { type, maxBytes: 0, write: (_out, offset) => offset };
}

export function readRequest(payload: Buffer): { id: number; method: string; body: Buffer } {
  const reader = new WireReader(payload);
  return { id: reader.varint(), method: reader.text(), body: reader.rest() };
}

export function readResponse(payload: Buffer): { id: number; body: Buffer } {
  const reader = new WireReader(payload);
  return { id: reader.varint(), body: reader.rest() };
}

export function readFailure(payload: Buffer): { id: number; code: string; message: string } {
  const reader = new WireReader(payload);
  const failure = { id: reader.varint(), code: reader.text(), message: reader.text() };
  reader.end();
  return failure;
}

function writeBytes(out: Buffer, offset: number, body: Uint8Array): number {
  out.set(body, offset);
  return offset + body.byteLength;
}
