// An application marks the page that it serves. Without that mark, the page shows a cluster.
import(document.documentElement.dataset.source === 'application' ? './application.js' : './main.js');
