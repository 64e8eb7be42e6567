/** The API's schemas. `npm run lint` generates them from openapi.yaml. */
type Api = import('../../../../target/console-api.js').components['schemas'];

type Content = import('preact').ComponentChildren;

/** A colour class of base.css. */
type Tone = 'good' | 'warning' | 'critical' | 'accent' | 'neutral';

/** A value or an error. Both are absent while it loads. */
type Reading<T> = { value?: T | null; error?: string | null; suggestions?: Api['Error']['suggestions'] };

type Query<T> = Reading<T> & { reload: () => void };

/** A view receives the parameters of its URL. */
type ViewProps = { session: Api['Session']; parameters: Partial<Record<string, string>> };
