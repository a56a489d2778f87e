// The parts of the page around a running cluster, as one file that is loaded while the first picture is on its way.
import './around.css';
export { Address } from '../share/AddressSync';
export { DropTarget } from '../share/Arrivals';
export { Present } from '../present/Present';
export { Story } from '../story/Story';
export { Edge } from './Edge';
export { PageMenu, ToolsMenu } from './menus';
export { OpenDialog } from './OpenDialog';
export { OpenTool, Task } from './OpenTool';
