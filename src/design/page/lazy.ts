// The playground's only way into the design board. Each function loads a part of it.
export const importDesignPage = () => import('./DesignPage.tsx');
export const importDesignEntrances = () => import('./entrances.ts');
export const importBackToDesign = () => import('./BackToDesign.tsx');
