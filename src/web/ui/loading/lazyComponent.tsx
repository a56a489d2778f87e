// Lazy loading of React components, such as tools, dialogs and lessons. If one cannot be loaded or throws, an
// error message takes its place.
// Boundary: store/page/lazyImport.ts decides when to retry.
import { Component, createElement, useEffect, useState } from 'react';
import type { ComponentType, FunctionComponent, ReactNode } from 'react';
import { lazyImport } from '../../store/index.ts';
import { ErrorFallback } from './ErrorFallback.tsx';
import type { ErrorFallbackProps } from './ErrorFallback.tsx';
import { LoadError } from './LoadError.tsx';

interface BoundaryProps {
  readonly children: ReactNode;
  readonly Fallback?: ComponentType<ErrorFallbackProps> | undefined;
}

/**
 * Shows an error with a retry button in place of children that have thrown, so that the rest of the page
 * keeps working.
 */
export class ErrorBoundary extends Component<BoundaryProps, { readonly failed: boolean }> {
  override state = { failed: false };
  static getDerivedStateFromError = () => ({ failed: true });
  override render() {
    const { children, Fallback = ErrorFallback } = this.props;
    return this.state.failed ? <Fallback retry={() => this.setState({ failed: false })} /> : children;
  }
}

/**
 * Loads a value lazily, with retries. Returns the value, which is `initial` until it has loaded, and whether
 * the last try failed. `load` must be the same function on each render.
 */
export function useLazyImport<T>(load: () => Promise<T>, initial: T | null = null) {
  const [state, setState] = useState({ value: initial, isMissing: false });
  useEffect(() => {
    let isActive = true;
    const failed = () => {
      if (isActive) setState(({ value }) => ({ value, isMissing: true }));
      return isActive;
    };
    void lazyImport(load, failed).then((value) => isActive && setState({ value, isMissing: false }));
    return () => {
      isActive = false;
    };
  }, [load]);
  return state;
}

/**
 * Returns a component that loads its code when it is first rendered, like React.lazy. It shows `missing` if
 * loading failed, and `Fallback` if the component throws.
 * Example: `const Why = lazyComponent(() => import(…).then((module) => module.Why))`
 */
export function lazyComponent<P extends object = object>(
  load: () => Promise<ComponentType<P>>,
  missing: ReactNode = <LoadError />,
  Fallback?: BoundaryProps['Fallback'],
): FunctionComponent<P> {
  let cached: ComponentType<P> | null = null;
  const remember = () => load().then((loaded) => (cached ??= loaded)); // another one would remount it
  return function LazyComponent(props: P) {
    const { value, isMissing } = useLazyImport(remember, cached);
    return (
      <ErrorBoundary Fallback={Fallback}>
        {value ? createElement(value, props) : isMissing && missing}
      </ErrorBoundary>
    );
  };
}
