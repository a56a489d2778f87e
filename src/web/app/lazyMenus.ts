// The contents of the header's menus, which load on demand.
import { lazyMenu } from '../ui/menu/lazyMenu.tsx';

const importMenus = () => import('./headerMenus.tsx');

export const ToolsMenu = lazyMenu(() => importMenus().then((module) => module.ToolsMenu));
export const PageMenu = lazyMenu(() => importMenus().then((module) => module.PageMenu));
export const CommonMenu = lazyMenu(() => importMenus().then((module) => module.CommonMenu));
