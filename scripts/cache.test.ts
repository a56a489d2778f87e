// A cached folder is filled once, also if it is asked for twice at the same time.
import { randomUUID } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cachedFolder } from './cache.mjs';

const fill = (folder: string) => writeFile(join(folder, 'result'), '');

test('the second caller waits for the first', async () => {
  const key = randomUUID();
  const counted = vi.fn(fill);
  const [first, second] = await Promise.all([
    cachedFolder('test', key, counted),
    cachedFolder('test', key, counted),
  ]);
  onTestFinished(() => rmSync(first, { recursive: true }));
  expect(readdirSync(second)).toEqual(['result']);
  expect(counted).toHaveBeenCalledOnce();
});

test('if the first caller fails, the second fills the folder', async () => {
  const key = randomUUID();
  const failing = cachedFolder('test', key, () => Promise.reject(new Error('broken')));
  const waiting = cachedFolder('test', key, fill);
  await expect(failing).rejects.toThrow('broken');
  const folder = await waiting;
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(readdirSync(folder)).toEqual(['result']);
});
