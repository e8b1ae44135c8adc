//! The routes: one for each path and alias of an operation, with all methods of the path.

use std::{collections::BTreeMap, sync::Arc};

use axum::{
    Router,
    routing::{MethodFilter, MethodRouter, any_service},
};

use super::{
    affixed::AffixedRoutes, near::Routes, not_found::NotFound, refused::MethodNotAllowed,
    respond::Surface, service::OperationService, shadowed::ShadowedRoutes,
    versioned::VersionedService,
};
use crate::{
    context::NodeParts,
    lean::SharedSort as _,
    path_template,
    spec::{Method, OperationSpec},
};

/// Serves every operation of the node's registry. The response to any other request is a problem
/// that names similar routes.
///
/// The result is a plain router: it accepts layers, and any axum program can mount it under any
/// prefix.
///
/// ```
/// # use std::sync::Arc;
/// use arsenal_core::{
///     context::NodeParts,
///     http,
///     principal::{Principal, Role},
/// };
/// use axum::{Router, extract::Request, middleware::map_request, routing::get};
///
/// /// The program identifies the caller. Without this, the caller is anonymous and may do nothing.
/// async fn caller(mut request: Request) -> Request {
///     request.extensions_mut().insert(Principal::new("me", Role::Read));
///     request
/// }
///
/// fn program(node: &Arc<NodeParts>) -> Router {
///     let arsenal = http::router(Arc::clone(node))
///         .merge(http::documents_router(Arc::clone(node)))
///         .merge(http::metrics_router(Arc::clone(node)))
///         .layer(map_request(caller));
///     Router::new()
///         .route("/", get(async || "my own page"))
///         .nest("/inner/arsenal", arsenal)
///         .fallback(async || "my own 404")
/// }
/// # use arsenal_core::{context::Services, membership::{Alone, Mode}, registry::Registry};
/// # use tower::ServiceExt as _;
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() {
/// # let name: arsenal_core::name::NodeName = "a".parse().unwrap();
/// # let cluster = Arc::new(Alone::new(name.clone()));
/// # let registry = Arc::new(Registry::default());
/// # let node = Arc::new(NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster));
/// # let get = |path: &str| Request::get(path).body(axum::body::Body::empty()).unwrap();
/// # for (path, expected) in [("/", 200), ("/inner/arsenal/metrics", 200), ("/inner/arsenal/x", 404)] {
/// #     assert_eq!(program(&node).oneshot(get(path)).await.unwrap().status(), expected);
/// # }
/// # }
/// ```
///
/// A program with its own state must pass that state to its routes (`with_state`) before it nests
/// this router, or use `nest_service`. To serve operations beside the program's own routes, without
/// a prefix, merge [`routes`]: the program then handles unknown paths.
pub fn router(node: Arc<NodeParts>) -> Router {
    let surface = Arc::new(Surface::new(node));
    let known = Arc::new(Routes::of(surface.registry()));
    let routes = routes_of(&surface, &known);
    routes.fallback_service(NotFound::new(surface, known))
}

/// As [`router`], but without a response to unknown paths, for programs that have their own.
pub fn routes(node: Arc<NodeParts>) -> Router {
    let surface = Arc::new(Surface::new(node));
    let known = Arc::new(Routes::of(surface.registry()));
    routes_of(&surface, &known)
}

fn routes_of(surface: &Arc<Surface>, known: &Arc<Routes>) -> Router {
    let mut router = Router::new();
    let shadowed = Arc::new(ShadowedRoutes::new(surface));
    let templates = templates(surface.registry().operations());
    let mut affixed: Vec<_> =
        affixed_patterns(&templates).into_iter().map(|pattern| (pattern, Vec::new())).collect();
    for (template, operations) in templates {
        let refused = MethodNotAllowed::new(
            Arc::clone(surface),
            &operations,
            Arc::clone(known),
            Arc::clone(&shadowed),
        );
        let methods = methods(surface, refused, template, &operations);
        match affixed
            .iter_mut()
            .find(|(pattern, _)| *pattern == path_template::router_pattern(template))
        {
            Some((_, sharing)) => sharing.push((template, methods)),
            None => router = router.route(template, methods),
        }
    }
    for (pattern, sharing) in affixed {
        let not_found = NotFound::new(Arc::clone(surface), Arc::clone(known));
        router = router
            .route_service(&pattern, AffixedRoutes::new(sharing, Arc::clone(&shadowed), not_found));
    }
    router
}

/// Returns the patterns that [`AffixedRoutes`] serves, each once.
pub(super) fn affixed_patterns(
    templates: &BTreeMap<&'static str, Vec<&'static OperationSpec>>,
) -> Vec<String> {
    let mut patterns = Vec::new();
    for template in templates.keys().filter(|template| path_template::has_affixes(template)) {
        let pattern = path_template::router_pattern(template);
        if !patterns.contains(&pattern) {
            patterns.push(pattern);
        }
    }
    patterns
}

/// Returns the operations of each path template, including aliases.
pub(super) fn templates(
    operations: &[&'static OperationSpec],
) -> BTreeMap<&'static str, Vec<&'static OperationSpec>> {
    let mut templates: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for spec in operations {
        for template in std::iter::once(spec.path).chain(spec.aliases.iter().copied()) {
            templates.entry(template).or_default().push(*spec);
        }
    }
    templates
}

/// Returns the services of one path. A method has several if they serve different versions.
pub(super) fn by_method(
    surface: &Arc<Surface>,
    template: &'static str,
    operations: &[&'static OperationSpec],
) -> Vec<(Method, Vec<OperationService>)> {
    let services_of = |method: Method| {
        let with_method = operations.iter().filter(|spec| spec.method == method);
        with_method.map(|spec| OperationService::new(Arc::clone(surface), spec, template)).collect()
    };
    methods_of(operations).into_iter().map(|method| (method, services_of(method))).collect()
}

/// Returns the methods of operations in the order in which they are shown, without duplicates.
pub(super) fn methods_of(operations: &[&'static OperationSpec]) -> Vec<Method> {
    let mut methods: Vec<Method> = operations.iter().map(|spec| spec.method).collect();
    methods.shared_sort();
    methods.dedup();
    methods
}

fn methods(
    surface: &Arc<Surface>,
    refused: MethodNotAllowed,
    template: &'static str,
    operations: &[&'static OperationSpec],
) -> MethodRouter {
    let by_method = by_method(surface, template, operations).into_iter();
    // Unlike a fallback, this adds no header `Allow` to the response of a shadowed operation.
    by_method.fold(any_service(refused), |methods, (method, mut services)| {
        match (services.pop(), services.is_empty()) {
            (Some(only), true) => methods.on_service(filter(method), only),
            (last, _) => {
                services.extend(last);
                methods.on_service(filter(method), VersionedService::new(surface, services))
            }
        }
    })
}

/// Returns the filter for a method. A route for GET also serves HEAD.
const fn filter(method: Method) -> MethodFilter {
    match method {
        Method::Get => MethodFilter::GET,
        Method::Post => MethodFilter::POST,
        Method::Put => MethodFilter::PUT,
        Method::Patch => MethodFilter::PATCH,
        Method::Delete => MethodFilter::DELETE,
    }
}
