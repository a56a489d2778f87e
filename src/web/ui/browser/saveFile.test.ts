import { afterEach, expect, test, vi } from 'vitest';
import { saveBlob } from './saveFile.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('a download can still be read a minute later, and is released in the end', () => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { createElement: () => ({ click: () => undefined }) });
  const revoke = vi.spyOn(URL, 'revokeObjectURL');
  saveBlob('a.txt', new Blob(['a']));
  vi.advanceTimersByTime(60_000);
  expect(revoke).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(revoke).toHaveBeenCalledOnce();
});
