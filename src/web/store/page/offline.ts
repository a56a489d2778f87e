// The store for whether this tab's version is cached for offline use, and whether an update is available.
// Boundary: web/offline talks to the service worker.
import { create } from 'zustand';
import type { OfflineState } from '../../offline/register.ts';

export const useOffline = create<OfflineState>(() => ({ status: null, hasUpdate: false }));
