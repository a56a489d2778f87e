// Whether the page has the phone's layout: on a phone, upright or on its side, and in a zoomed window.
import { useSyncExternalStore } from 'react';

/** The media query for the phone's layout. app/phone.css has the same query. */
const PHONE_QUERY = '(max-width: 560px), (max-height: 560px)';

export const isPhoneLayout = (): boolean => matchMedia(PHONE_QUERY).matches;

function subscribe(listener: () => void): () => void {
  const list = matchMedia(PHONE_QUERY);
  list.addEventListener('change', listener);
  return () => list.removeEventListener('change', listener);
}

export const useIsPhoneLayout = (): boolean => useSyncExternalStore(subscribe, isPhoneLayout);
