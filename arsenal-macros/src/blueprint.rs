//! `#[blueprint]`: follows the rules of `#[operation]`, for a function that describes a child.

use proc_macro2::{Ident, TokenStream};
use quote::{ToTokens, quote};
use syn::{
    ItemFn, LitStr, Path, ReturnType, Type, ext::IdentExt as _, parse::ParseStream,
    parse::Parser as _, spanned::Spanned as _,
};

use crate::{
    errors::Errors,
    expected, keys,
    parameter::{self, Parameter, Place},
    parameter_tokens::{marker_items, nested, own, slots, table},
    runtime_crate::RuntimeCrate,
    signature::{self, Argument, Kind, Signature, Subject},
};

const KEYS: &[&str] = &["name", "actor", "crate"];

/// The keys of the attribute.
#[derive(Default)]
struct Attribute {
    name: Option<LitStr>,
    actor: Option<Type>,
    cluster: Option<Path>,
}

/// A valid blueprint.
struct Blueprint {
    function: Ident,
    name: String,
    actor: Option<Type>,
    cluster: Option<Path>,
    summary: String,
    description: String,
    parameters: Vec<Parameter>,
    states: Vec<State>,
    output: Type,
}

/// An argument with `#[state]`.
struct State {
    /// Its position among all arguments.
    position: usize,
    ty: Type,
}

impl State {
    fn marker(&self) -> Ident {
        own(&format!("__State{}", self.position))
    }
}

/// Returns the user's function, and either the blueprint's constant or all errors.
pub(crate) fn expand(
    attribute: TokenStream,
    item: &TokenStream,
    runtime: RuntimeCrate,
) -> TokenStream {
    let mut function: ItemFn = match syn::parse2(item.clone()) {
        Ok(function) => function,
        Err(error) => {
            let error = syn::Error::new(error.span(), "`#[blueprint]` is for a free `fn`");
            let error = error.to_compile_error();
            return quote!(#item #error);
        }
    };
    let generated = generate(attribute, &mut function, runtime).unwrap_or_else(|errors| errors);
    quote!(#function #generated)
}

fn generate(
    attribute: TokenStream,
    function: &mut ItemFn,
    runtime: RuntimeCrate,
) -> Result<TokenStream, TokenStream> {
    let mut errors = Errors::new();
    let attribute = Attribute::read(attribute, &mut errors);
    let signature = signature::take(function, Subject::Blueprint, &mut errors);
    let blueprint = check(attribute, signature, &function.sig, &mut errors);
    errors.finish()?;
    let blueprint = blueprint.expect("a blueprint without mistakes is complete");
    Ok(blueprint.tokens(runtime))
}

impl Attribute {
    fn read(tokens: TokenStream, errors: &mut Errors) -> Self {
        let mut attribute = Self::default();
        let parser = |input: ParseStream<'_>| {
            keys::each(input, errors, |key, input, _| match key.to_string().as_str() {
                "name" => keys::set(&mut attribute.name, key, name(input)?),
                "actor" => keys::set(&mut attribute.actor, key, keys::value(input)?),
                "crate" => keys::set(&mut attribute.cluster, key, keys::value(input)?),
                _ => Err(expected::unknown("key", key, KEYS)),
            });
            Ok(())
        };
        if let Err(error) = parser.parse2(tokens) {
            errors.push(error);
        }
        attribute
    }
}

fn name(input: ParseStream<'_>) -> syn::Result<LitStr> {
    let name: LitStr = keys::value(input)?;
    let text = name.value();
    let is_letter =
        |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-';
    if !text.is_empty() && text.chars().all(is_letter) {
        return Ok(name);
    }
    Err(syn::Error::new(name.span(), "a blueprint's name may contain only a-z, 0-9 and `-`"))
}

/// Returns `None` only after an error was reported.
fn check(
    attribute: Attribute,
    signature: Signature,
    function: &syn::Signature,
    errors: &mut Errors,
) -> Option<Blueprint> {
    if let Some(keyword) = &function.asyncness {
        errors.at(keyword.span(), "a blueprint cannot be `async`: it only describes a child");
    }
    let arguments = signature.arguments.iter().enumerate();
    let states = arguments
        .filter(|(_, argument)| matches!(argument.kind, Kind::State))
        .map(|(position, argument)| State { position, ty: argument.ty.clone() })
        .collect();
    let parameters = signature.arguments.into_iter().filter_map(parameter).collect::<Vec<_>>();
    parameter::check_names(&parameters, errors);
    parameter::check_rules(&parameters, errors);
    let output = match &function.output {
        ReturnType::Type(_, ty) => (**ty).clone(),
        ReturnType::Default => {
            let message = "a blueprint returns `Child` or `Result<Child, OperationError>`";
            errors.at(function.ident.span(), message);
            return None;
        }
    };
    let own_name = || function.ident.unraw().to_string().replace('_', "-");
    Some(Blueprint {
        function: function.ident.clone(),
        name: attribute.name.map_or_else(own_name, |name| name.value()),
        actor: attribute.actor,
        cluster: attribute.cluster,
        summary: signature.summary,
        description: signature.description,
        parameters,
        states,
        output,
    })
}

fn parameter(Argument { ident, ty, kind }: Argument) -> Option<Parameter> {
    let Kind::Parameter { param, description } = kind else { return None };
    let name = parameter::wire_name(&ident, &param, None);
    Some(Parameter { ident, ty, name, place: Place::Body, description, param: *param, owner: None })
}

impl Blueprint {
    fn tokens(&self, runtime: RuntimeCrate) -> TokenStream {
        let Self { name, summary, description, .. } = self;
        let cluster = runtime.path(self.cluster.as_ref());
        let markers = self.parameters.iter().map(marker_items);
        let table = table(&self.parameters);
        let types = self.types();
        let of_actor = self.actor.as_ref().map(|actor| self.of_actor(actor));
        quote! {
            const _: () = {
                use #cluster::__private as __arsenal;
                #(#markers)*
                #types
                #table
                #of_actor
                static __SPEC: __arsenal::BlueprintSpec = __arsenal::BlueprintSpec {
                    name: #name,
                    summary: #summary,
                    description: #description,
                    parameters: &__PARAMETERS,
                    check: __arsenal::check_blueprint::<__Blueprint>,
                    build: __arsenal::build_blueprint::<__Blueprint>,
                    source: __arsenal::Source {
                        package: ::core::env!("CARGO_PKG_NAME"),
                        file: ::core::file!(),
                        line: ::core::line!(),
                    },
                };
                __arsenal::inventory::submit! { __arsenal::BlueprintRegistration(&__SPEC) }
            };
        }
    }

    fn types(&self) -> TokenStream {
        let Self { function, output, .. } = self;
        let input = slots(&self.parameters);
        let names: Vec<Ident> =
            (0..self.parameters.len()).map(|index| own(&format!("__value_{index}"))).collect();
        let values = nested(names.iter().map(ToTokens::to_token_stream));
        let mut arguments: Vec<TokenStream> = names.iter().map(ToTokens::to_token_stream).collect();
        let mut state_markers = TokenStream::new();
        for state @ State { position, ty } in &self.states {
            let marker = state.marker();
            arguments.insert(*position, quote!(__arsenal::blueprint_state::<#marker>()?));
            state_markers.extend(quote! {
                enum #marker {}
                impl __arsenal::StateOf for #marker { type Value = #ty; }
            });
        }
        quote! {
            #state_markers
            enum __Blueprint {}
            impl __arsenal::Blueprint for __Blueprint {
                type Input = #input;
                type Output = #output;
                fn parameters() -> &'static [__arsenal::Parameter] {
                    &__PARAMETERS
                }
                fn call(
                    #values: <Self::Input as __arsenal::Typed>::Values,
                ) -> ::core::result::Result<Self::Output, __arsenal::OperationError> {
                    ::core::result::Result::Ok(#function(#(#arguments),*))
                }
            }
        }
    }

    /// Generates the link from the type of the actor to its blueprint.
    fn of_actor(&self, actor: &Type) -> TokenStream {
        let types = self.parameters.iter().map(|parameter| &parameter.ty);
        let parameters =
            if self.parameters.len() == 1 { quote!(#(#types)*) } else { quote!((#(#types),*)) };
        let markers = self.states.iter().map(State::marker);
        quote! {
            impl __arsenal::HasBlueprint for #actor {
                type Parameters = #parameters;

                const STATES: &'static [__arsenal::StateRequirement] = &[#(
                    __arsenal::StateRequirement {
                        type_name: __arsenal::state_name::<#markers>,
                        is_present: __arsenal::has_state::<#markers>,
                    }
                ),*];

                fn blueprint() -> &'static __arsenal::BlueprintSpec {
                    &__SPEC
                }
            }
        }
    }
}
