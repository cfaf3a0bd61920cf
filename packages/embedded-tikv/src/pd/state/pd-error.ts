/** An error of PD with the code and text that its clients see: `[PD:gc:ErrX]text`. */
export class PdStateError extends Error {
  override readonly name = 'PdStateError';
  readonly code: string;

  constructor(code: string, text: string, showsCode = true) {
    super(code === '' || !showsCode ? text : `[PD:${code}]${text}`);
    this.code = code;
  }
}
