// A value that several parts of the page share. Boundary: for values that belong to no run; the store has the others.
import { useSyncExternalStore } from 'react';

export interface Cell<T> {
  read(): T;
  write(value: T): void;
  subscribe(listener: () => void): () => void;
}

export function createCell<T>(value: T): Cell<T> {
  const listeners = new Set<() => void>();
  return {
    read: () => value,
    write(next) {
      value = next;
      for (const listener of listeners) listener();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

export const useCell = <T>({ subscribe, read }: Cell<T>): T => useSyncExternalStore(subscribe, read);
